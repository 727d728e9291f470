package dev.upg.transport.host;

/**
 * Says that a read-only command is a program that reads requests line by line, so that one process may serve many commands. The result is the same either
 * way, except for what the program prints when it exits.
 *
 * @param marker input that makes the program print and flush one line on stdout and one on stderr, which no other request prints
 * @param stdoutEnd a regular expression that finds that line on stdout
 * @param stderrEnd the same for stderr
 */
public record Repl(String marker, String stdoutEnd, String stderrEnd) {}
