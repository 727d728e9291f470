/**
 * What a change or a check means. {@link dev.upg.language.meaning.Changes} and {@link dev.upg.language.meaning.Checks} are the only
 * places that decide it. A run records their answer in its journal, for the summary, the maintenance window, resumes and rehearsals.
 */
package dev.upg.language.meaning;
