package dev.upg.clusters.hosted;

/**
 * Something that can be made to go wrong.
 *
 * @param name as on the command line
 * @param occasion why it may not have struck by the end; empty where it is there from the beginning
 */
public record FaultKind(String name, String occasion) {}
