// Highlights each FILE argument with VS Code's grammar engine and writes FILE.colors, with one letter per character.
// VsCodeTest compares the letters with the lexer's tokens.
import { readFileSync, writeFileSync } from "node:fs";
import oniguruma from "vscode-oniguruma";
import textmate from "vscode-textmate";

/** The first prefix that matches a token's innermost scope decides its letter. */
const LETTERS = Object.entries({
  "comment.line.documentation": "d",
  "storage.type.annotation": "d",
  comment: "c",
  string: "s",
  "punctuation.definition.string": "s",
  "punctuation.definition.template-expression": "i",
  "constant.character.escape": "e",
  "constant.numeric": "n",
  "constant.language": "k",
  "keyword.operator.wordlike": "k",
  "keyword.operator": "o",
  keyword: "k",
  storage: "k",
  invalid: "x",
});

await oniguruma.loadWASM(readFileSync("node_modules/vscode-oniguruma/release/onig.wasm"));
const { path, scopeName } = JSON.parse(readFileSync("package.json", "utf8")).contributes.grammars[0];
const registry = new textmate.Registry({
  onigLib: Promise.resolve(oniguruma),
  loadGrammar: async () => textmate.parseRawGrammar(readFileSync(path, "utf8"), path),
});
const grammar = await registry.loadGrammar(scopeName);
if (!grammar) throw new Error(`${path} doesn't define ${scopeName}`);

for (const file of process.argv.slice(2)) {
  let state = textmate.INITIAL;
  let colors = "";
  for (const line of readFileSync(file, "utf8").split("\n")) {
    const { tokens, ruleStack } = grammar.tokenizeLine(line, state);
    for (const { scopes, startIndex, endIndex } of tokens) {
      const letter = LETTERS.find(([prefix]) => scopes.at(-1)?.startsWith(prefix))?.[1] ?? ".";
      colors += letter.repeat([...line.slice(startIndex, endIndex)].length);
    }
    colors += "\n";
    state = ruleStack;
  }
  writeFileSync(`${file}.colors`, colors);
}
