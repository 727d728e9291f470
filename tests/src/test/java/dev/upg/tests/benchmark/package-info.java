/** Measures; holds nothing, so no test runs it. How to: {@code tests/benchmarks.md}. */
package dev.upg.tests.benchmark;
