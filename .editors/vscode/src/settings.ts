import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { workspace } from "vscode";

export function executable(): string {
  const path = workspace.getConfiguration("upg").get<string>("path") || "upg";
  if (path.startsWith("~/")) return join(homedir(), path.slice(2));
  return path.includes("/") ? resolve(workspace.workspaceFolders?.[0]?.uri.fsPath ?? homedir(), path) : path;
}

export function inventories(): string[] {
  return [workspace.getConfiguration("upg").get<string | string[]>("inventory", [])].flat().filter(Boolean);
}
