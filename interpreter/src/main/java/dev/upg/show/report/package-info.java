/**
 * What became of a run, for those who weren't there: {@link dev.upg.show.report.RunReport} puts its journal and its evidence together, and each
 * form has a renderer: {@link dev.upg.show.report.HtmlReport} one page that needs nothing else, {@link dev.upg.show.report.JsonReport},
 * {@link dev.upg.show.report.JunitReport}. The words for waits, settings and durations are the
 * terminal's, from {@link dev.upg.show.view.Words}.
 *
 * <p>Everything that is shown may be hostile: the outputs of commands, the names of nodes. {@link dev.upg.show.report.Html} escapes it all.
 */
package dev.upg.show.report;
