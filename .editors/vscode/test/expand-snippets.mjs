// Prints the snippets whose prefix matches the argument, with the default text of each placeholder.
import { readFileSync } from "node:fs";

const prefixes = new RegExp(process.argv[2] ?? "");
for (const { prefix, body } of Object.values(JSON.parse(readFileSync("snippets.json", "utf8")))) {
  if (prefixes.test(prefix)) {
    console.log(
      body
        .join("\n")
        .replace(/\$\{\d+:([^}]*)\}|\$0/g, "$1")
        .replaceAll("\t", "  "),
    );
  }
}
