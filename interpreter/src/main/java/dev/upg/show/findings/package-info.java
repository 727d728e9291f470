/**
 * What was found in files, in the formats that CI systems read: one class each. Knows neither the command line nor files: who calls says which
 * folder paths are relative to.
 */
package dev.upg.show.findings;
