// Prints what the problem matcher finds in standard input.
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";

const { pattern } = JSON.parse(readFileSync("package.json", "utf8")).contributes.problemMatchers[0];
const fields = ["file", "line", "column", "severity", "code", "message"];
for await (const line of createInterface(process.stdin)) {
  const match = line.match(pattern.regexp);
  if (match) console.log(fields.map((field) => match[pattern[field]]).join("|"));
}
