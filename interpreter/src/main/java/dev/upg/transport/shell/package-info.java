/**
 * What running a command on any machine has in common, over SSH or not: how it is wrapped for the shell, how its output
 * is read, how it is ended. Entry: {@link dev.upg.transport.shell.CommandRunner}.
 *
 * <p>The rules:
 * <ul>
 * <li>A command costs one exec; in a burst of commands on a remote machine it is a line for a shell that was started ahead
 * ({@link dev.upg.transport.shell.ShellPool}). Values of the environment are never on a command line: then, or when the login shell
 * (csh, fish) doesn't read quotes like sh, or the command is long, the line only starts a shell, which reads the rest as
 * the first line of its stdin, byte by byte, and leaves what follows to the command. Otherwise the command is part of the
 * line, since stdin can only be sent one round trip later.
 * <li>While a command runs, no process of ours has its text, its directory or one of our scripts on its command line, so {@code pkill -f} doesn't
 * find them. They travel in the environment, or on stdin through sudo. Only sudo's own command line names the user.
 * <li>A sudo password travels only through pipes, and only if sudo asks for one. Each command first checks it with a sudo that has no other
 * input, so a wrong one costs one attempt. See {@link dev.upg.transport.shell.Sudo}.
 * <li>A {@link dev.upg.transport.shell.SimpleCommand} is started by the job's keeper, or by the login shell if that is bash 5.1 or newer.
 * <li>A pipeline fails when any part does ({@code pipefail}); a part ended by SIGPIPE ({@code yes | head -1}) is a part
 * that failed: 141. On a machine without a shell that can do this, a command with a pipeline is refused.
 * <li>A command has what its user's login shell exports, and the folder that it leaves, as by {@code ssh HOST COMMAND}. Its own
 * shell reads none of the user's files, so aliases and functions don't change what it does.
 * <li>What shells and sudo print before the command (stdout or stderr) isn't part of the output: text of start-up files, a
 * warning of a locale that the machine hasn't.
 * <li>A directory that doesn't exist: exit code 126 and a clear line on stderr. It is taken literally ({@code ~} isn't
 * expanded).
 * <li>A shell tells 128+n when signal n ended the command. For ILL, TRAP, ABRT, BUS, FPE, KILL and SEGV that is a
 * {@code KilledBySignal}: nobody chooses these codes for himself, at least not with another meaning. All other signals
 * (TERM, INT, HUP, PIPE) stay exit codes, since programs catch them and then exit with that very code by themselves.
 * When the shell itself was ended by a signal and the server tells so, as OpenSSH does, that is a
 * {@code KilledBySignal}, whatever the signal.
 * <li>A command is over when it has ended and its stdout and stderr are closed, like {@code ssh}. What it started in the
 * background with its output still open holds it up, at most to the timeout; then the command's own exit code is the
 * result and the background process lives on. Send the output of a daemon somewhere else.
 * <li>The timeout is the command's own. One that has ended in time isn't late because there is much to read: the rest of its output is
 * read as long as more of it comes.
 * <li>After the timeout, or when the waiting thread is interrupted, the command's processes (its process group, its
 * descendants and their groups) get TERM, then KILL after two seconds. Who made a session of his own and left his parent
 * ({@code setsid}, daemons) is not among them.
 * </ul>
 *
 * <p>The rules for a job. The scripts are in {@code src/main/resources/node}; {@code start.sh} describes the job's directory.
 * <ul>
 * <li>It is known by the path of its directory, see {@link dev.upg.transport.shell.JobPath}. A login that can't enter that directory only sees whether it runs.
 * <li>Shell detection, lock requests and consecutive jobs share one channel and one {@link dev.upg.transport.shell.ResidentShell}. Concurrent jobs each
 * have one. Besides the command's own shell, a job starts two processes ({@code mkdir} and its keeper), and one {@code cat} if it has output.
 * Input over 4 KiB needs a file, which adds one {@code rm}. A job with input over 8 KiB gets a channel of its own. With sudo, the script counts as input.
 * <li>Jobs can share a channel because their output goes to files. Other commands can't: a process that one leaves in the background would write
 * into the output of the next.
 * <li>The login environment of a command is at most 15 seconds old. After that, a new login shell runs {@code recheck.sh} before the next job,
 * and takes the place of its {@code mkdir}. The resident shell is replaced only if the two differ in their variables, umask, limits or directory.
 * A job that edits one of the usual shell startup files retires it at once.
 * <li>Its processes are in a session of their own where there is setsid, so neither a broken connection nor the death of
 * upg ends them. systemd-logind with {@code KillUserProcesses=yes} does: then its end is unknown.
 * <li>It begins by creating two files that only one attempt can create: {@code user}, then {@code pid}. A folder without
 * the second one is a job that hasn't begun; checking its status creates that file, so it never can.
 * No folder means never started: whoever wipes the home folder, or has it in memory over a restart, loses this.
 * <li>Its output goes to files of the folder and is passed on each second and at the end. So what it starts in the
 * background with its output still open doesn't hold it up, unlike other commands; and a command that opens
 * {@code /dev/stdout} or {@code /dev/stderr} anew on Linux empties that file: {@code >&2} doesn't. A full disk is a write
 * error for the command; its output then counts as cut. What prints more than 1 GiB is ended before it fills the disk.
 * <li>Its stdin is received whole before it begins, in a pipe or an unlinked file. The values of its environment travel in the keeper's
 * environment, or else ahead of its stdin. An upload is a {@link dev.upg.transport.shell.FileTransfer}, which must finish before the job begins.
 * <li>What ends it (timeout, interrupt) spares the shell that waits for it, which so can still write down its exit status.
 * <li>An exit status from 128 may be that of a killed shell of ours, so the folder is asked whether it is the command's.
 * <li>A process id counts only together with a command line that holds the job's id.
 * </ul>
 */
package dev.upg.transport.shell;
