package dev.upg.practice;

import java.nio.file.Path;

/**
 * One host.
 *
 * @param folder home and working directory of its commands
 * @param port of its SSH server
 */
public record SshHost(String name, Path folder, String address, int port) {}
