/**
 * What became of a run, for those who weren't there: {@link dev.upg.show.report.RunReport} puts its journal and its evidence together, and each
 * form has a renderer: {@link dev.upg.show.report.HtmlReport} one page that needs nothing else, {@link dev.upg.show.report.JsonReport},
 * {@link dev.upg.show.report.JunitReport}. What lint found is told by {@code report}.
 *
 * <p>Everything that is shown may be hostile: the outputs of commands, the names of nodes. {@link dev.upg.show.report.Html} escapes it all.
 *
 * <p>
 */
package dev.upg.show.report;
