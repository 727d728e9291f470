/**
 * What a run writes down so that another process can go on with it: see {@link dev.upg.run.journal.Entry} for what is written,
 * and {@link dev.upg.run.journal.JournalFile} for how. The package {@code history} says what it means.
 *
 * <p>The file has a line an entry: eight hexadecimal digits, a space, a JSON object. The digits are the CRC-32C of the
 * digits of the line before and the object, so that a line that was changed, lost or put elsewhere is noticed. The first
 * line is {@link dev.upg.run.journal.Entry.Opened} with the format's version. A last line that isn't whole was being written
 * when the process died, and counts as not written. What precedes a change ({@code Intent}), and its {@code Result}, are
 * on the disk before the run goes on; other entries follow with the next of these.
 *
 * <p>Beside it lies a file of 64 KiB for the case that the disk is full: it is given back then, for what puts things back.
 *
 * <p>Entries refer to the program by {@link dev.upg.run.journal.Place}. A resumed run starts at the top and is answered from the journal as far as
 * that goes; {@code playbooks/docs/troubleshooting.md} has the rules. A journal that can't be written refuses the next change, but never one that restores a setting.
 *
 * <p>A run can go on with an edited playbook. {@link dev.upg.run.journal.Entry.Revised} then says where everything before it is in the new
 * sources; these lie in {@code sources-1.json}, {@code sources-2.json} … beside {@code sources.json}. The file is never rewritten: whoever reads
 * it gets the entries with the places of the latest sources ({@link dev.upg.run.journal.Renumbering}).
 */
package dev.upg.run.journal;
