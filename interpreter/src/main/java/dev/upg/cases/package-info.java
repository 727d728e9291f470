/** {@code .case} files: tests of playbooks and modules against scripted hosts, for {@code upg test} and for upg's own tests. Entry: {@code CaseRun}. */
package dev.upg.cases;
