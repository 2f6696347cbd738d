package io.orderingengine.examples.demos;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.BitmapEncoder.BitmapFormat;
import org.knowm.xchart.internal.chartpart.Chart;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.Styler.LegendPosition;

/** Styles a demo's chart and saves it as a PNG file. */
final class ChartWriter {
  static final int WIDTH = 1200;
  static final int HEIGHT = 675;

  private static final Color INK = new Color(0x26, 0x32, 0x38);
  private static final Color GRID = new Color(0xE3, 0xE8, 0xEB);

  private ChartWriter() {}

  /**
   * Saves a chart and prints its path. If drawing fails, for example on a machine without fonts,
   * prints the error instead.
   */
  static void save(String name, Supplier<Chart<?, ?>> chart, PrintStream out) {
    Path file = Path.of("target", name + ".png").toAbsolutePath();
    try {
      Files.createDirectories(file.getParent());
      BitmapEncoder.saveBitmapWithDPI(chart.get(), file.toString(), BitmapFormat.PNG, 144);
      out.println("Chart: " + file);
    } catch (IOException | RuntimeException | LinkageError | InternalError cannotDraw) {
      out.println("The chart could not be drawn: " + cannotDraw);
    }
  }

  static void style(AxesChartStyler style) {
    style.setChartTitleFont(font(Font.BOLD, 26)).setChartTitlePadding(18);
    style.setLegendFont(font(Font.PLAIN, 18)).setLegendPadding(14).setLegendSeriesLineLength(30);
    style.setLegendPosition(LegendPosition.InsideN);
    style.setAxisTitleFont(font(Font.PLAIN, 18)).setAxisTickLabelsFont(font(Font.PLAIN, 16));
    style.setChartBackgroundColor(Color.WHITE).setChartFontColor(INK).setChartPadding(20);
    style.setDecimalPattern("#,##0");
    style.setPlotBorderVisible(false).setLegendBorderColor(Color.WHITE);
    style.setPlotGridVerticalLinesVisible(false).setPlotGridLinesColor(GRID);
    style.setPlotGridLinesStroke(new BasicStroke(1)).setAxisTicksMarksVisible(false);
  }

  private static Font font(int weight, int size) {
    return new Font(Font.SANS_SERIF, weight, size);
  }
}
