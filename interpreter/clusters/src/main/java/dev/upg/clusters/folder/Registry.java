package dev.upg.clusters.folder;

import java.util.Locale;

/** Where software comes from. Each has a script in {@code practice/folder} that calls the user's own client, with the user's mirrors. */
enum Registry {
  MAVEN("mvn", "[\\w.-]+(:[\\w.-]+){2,3}(@[\\w.]+)?", "GROUP:ARTIFACT:VERSION"), CONDA("micromamba", "\\w[\\w.=*+-]*",
      "NAME or NAME=VERSION"), APT("apt-get", "\\w[\\w.=*+:~-]*", "NAME or NAME=VERSION");

  final String client;
  final String pattern;
  final String syntax;

  Registry(String client, String pattern, String syntax) {
    this.client = client;
    this.pattern = pattern;
    this.syntax = syntax;
  }

  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
