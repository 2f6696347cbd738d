name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 0' # the weekly soak

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest]
        java: [17, 21, 25]
        include:
          - { os: windows-latest, java: 17 }
          - { os: macos-latest, java: 21 }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: ./mvnw -B -ntp verify
      - name: Run the README's other commands
        if: runner.os == 'Windows'
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          ./mvnw -q -P flash-sale
          ./mvnw -q -DskipTests install
          ./mvnw -q -P javadoc
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.os }}-jdk-${{ matrix.java }}
          path: |
            **/target/surefire-reports
            **/target/tests-*.log

  # Runs .ci/run for each change, and .ci/soak on the schedule.
  full:
    name: ${{ github.event_name == 'schedule' && 'soak' || 'full' }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The scripts install Debian's packages as root. PostgreSQL's test server needs unshare(1) to run as root, which
    # Docker's default profiles deny.
    container:
      image: debian:12
      options: --init --shm-size=1g --cap-add=SYS_ADMIN
    env:
      LANG: C.UTF-8
    steps:
      - name: Install JDK 17, Maven and the libraries of the test databases
        run: |
          apt-get -qq update
          apt-get -qq install -y bzip2 git maven openjdk-17-jdk procps unzip libaio1 libncurses5 libnuma1 liburing2
      - uses: actions/checkout@v7
      - name: Install JDK 21 and 25 for the tests of virtual threads
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: |
            21
            25
      - name: Select JDK 17
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          ln -s "$JAVA_HOME_21_X64" /usr/lib/jvm/temurin-21
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
          echo JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 >>"$GITHUB_ENV"
          echo /usr/lib/jvm/java-17-openjdk-amd64/bin >>"$GITHUB_PATH"
      # In a container, Maven's repository is not under $HOME, where setup-java would look for it.
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-full-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-full-
      - if: github.event_name != 'schedule'
        run: .ci/run
      - if: github.event_name == 'schedule'
        uses: mamba-org/setup-micromamba@v3
      - if: github.event_name == 'schedule'
        run: .ci/soak --short
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-full
          path: |
            **/target/surefire-reports
            **/target/tests-*.log
            **/target/it/*/build.log
            benchmarks/soak/target/logs
