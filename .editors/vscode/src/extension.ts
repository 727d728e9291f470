import { commands, type ExtensionContext, window, workspace } from "vscode";
import { Server } from "./server";
import { lint, practice } from "./tasks";

let server: Server | undefined;

export function activate(context: ExtensionContext): void {
  const output = window.createOutputChannel("upg", { log: true });
  server = new Server(output);
  const restart = () => server?.restart();
  context.subscriptions.push(
    output,
    commands.registerCommand("upg.practice", practice),
    commands.registerCommand("upg.lint", lint),
    commands.registerCommand("upg.restart", restart),
    workspace.onDidGrantWorkspaceTrust(restart),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration("upg.path") && restart()),
  );
  void restart();
}

export async function deactivate(): Promise<void> {
  await server?.stop();
}
