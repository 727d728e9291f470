import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { commands, type LogOutputChannel, window, workspace } from "vscode";
import { LanguageClient } from "vscode-languageclient/node";
import { executable, inventories } from "./settings";

/** The `upg lsp` process. Starts and stops are queued, so there is never more than one. */
export class Server {
  private client: LanguageClient | undefined;
  private queue = Promise.resolve();

  constructor(private readonly output: LogOutputChannel) {}

  restart(): Promise<void> {
    void this.stop();
    return this.enqueue(() => this.start());
  }

  stop(): Promise<void> {
    return this.enqueue(async () => {
      const client = this.client;
      this.client = undefined;
      await client?.dispose();
    });
  }

  private enqueue(step: () => Promise<void>): Promise<void> {
    this.queue = this.queue.then(step).catch((error) => this.output.error(String(error)));
    return this.queue;
  }

  private async start(): Promise<void> {
    if (!workspace.isTrusted) return;
    const command = executable();
    try {
      // For a missing or outdated upg, the client would only report that the server crashed.
      // The timeout allows for the launcher of a checkout, which builds first.
      const { stdout } = await promisify(execFile)(command, ["lsp", "--help"], { timeout: 300_000 });
      if (!stdout.includes("upg lsp")) throw new Error(`${command} has no lsp command`);
    } catch (error) {
      void this.reportUnavailable(command);
      throw error;
    }
    this.client = new LanguageClient(
      "upg",
      "upg",
      { command, args: ["lsp"] },
      {
        documentSelector: ["file", "untitled"].map((scheme) => ({ scheme, language: "upg" })),
        // The problem matcher has the same owner, so a problem that both report is listed once.
        diagnosticCollectionName: "upg",
        initializationOptions: () => ({ inventory: inventories() }),
        synchronize: { configurationSection: "upg" },
        outputChannel: this.output,
      },
    );
    await this.client.start();
  }

  private async reportUnavailable(command: string): Promise<void> {
    const message = `Can't run "${command} lsp". Install or update upg, or set upg.path.`;
    const choice = await window.showErrorMessage(message, "Open Settings", "Show Output");
    if (choice === "Open Settings") await commands.executeCommand("workbench.action.openSettings", "upg.path");
    if (choice === "Show Output") this.output.show();
  }
}
