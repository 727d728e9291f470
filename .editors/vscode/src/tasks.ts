import { basename, dirname } from "node:path";
import { ProcessExecution, Task, tasks, TaskScope, type Uri, window, workspace } from "vscode";
import { executable, inventories } from "./settings";

/** Runs a playbook with `--practice`. The workspace's inventory names real hosts, so it is never passed. */
export async function practice(uri: Uri | undefined = window.activeTextEditor?.document.uri): Promise<void> {
  if (uri?.scheme !== "file" || !uri.path.endsWith(".upg")) {
    void window.showErrorMessage("Open a saved .upg playbook first.");
    return;
  }
  const folder = workspace.getWorkspaceFolder(uri);
  const cwd = folder?.uri.fsPath ?? dirname(uri.fsPath);
  const execution = new ProcessExecution(executable(), ["run", uri.fsPath, "--practice"], { cwd });
  await run(
    new Task({ type: "process" }, folder ?? TaskScope.Workspace, `practice ${basename(uri.fsPath)}`, "upg", execution),
  );
}

/** Lints every file of the workspace, including those that aren't open. */
export async function lint(): Promise<void> {
  if (!workspace.workspaceFolders?.length) {
    void window.showErrorMessage("Open a folder first.");
    return;
  }
  const args = ["lint", "--format", "concise", ...inventories().flatMap((file) => ["-i", file]), "."];
  for (const folder of workspace.workspaceFolders) {
    await run(new Task({ type: "process" }, folder, "lint", "upg", new ProcessExecution(executable(), args), "$upg"));
  }
}

/** upg reads playbooks and their modules from disk, so they are saved first. */
async function run(task: Task): Promise<void> {
  if (!workspace.isTrusted) {
    void window.showErrorMessage("upg doesn't run in Restricted Mode. Trust this workspace first.");
    return;
  }
  const edited = workspace.textDocuments.filter(
    (file) => file.languageId === "upg" && file.isDirty && !file.isUntitled,
  );
  const saved = await Promise.all(edited.map((file) => file.save()));
  if (saved.every(Boolean)) await tasks.executeTask(task);
}
