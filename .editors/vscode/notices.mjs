// Collects the licenses of the bundled packages, which must be distributed with their code.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";

// esbuild puts a comment with the source path above each module.
const packages = new Set(
  readFileSync("dist/extension.js", "utf8").match(/(?<=^\/\/ )\S*node_modules\/(@[^/]+\/)?[^/]+/gm),
);
const notices = [...packages].map((directory) => {
  const license = readdirSync(directory).find((name) => /^license/i.test(name));
  if (!license) throw new Error(`${directory} has no license file`);
  return `${directory}\n\n${readFileSync(`${directory}/${license}`, "utf8")}`;
});
writeFileSync("dist/THIRD-PARTY.txt", notices.join("\n\n"));
