/**
 * The practice cluster of DolphinDB: its hosts, processes and faults. It is a model, not the database.
 *
 * <h2>What is real</h2>
 * <ul>
 * <li>SSH servers: three hosts with a controller, an agent and a data node each, as in the documentation's example, and one host with a
 * single node. The nodes are processes; a data node is its agent's child, and runs the program that is there when it is started.
 * <li>Ports that speak DolphinDB's protocol to the vendor's Java API: login with the encrypted password, scripts, tables, dictionaries, errors.
 * <li>{@code upgrade.sh}, {@code stopAllNode.sh} and the start scripts, by their outputs and exit codes. The first was held against recorded
 * outputs of a copy of the vendor's script; the second sees the processes of its own host only, since all hosts are one machine.
 * <li>A writer: a row a second through the vendor's API, going to another data node when one fails. At the end it is told for how long
 * no row was acknowledged at most, and which acknowledged rows can't be read.
 * </ul>
 *
 * <h2>What is modelled</h2>
 * <ul>
 * <li>The Raft leader, and 12 s without one; data nodes that are missed after 8 s, or at once when they say so; redo logs that are replayed.
 * <li>The chunks of one database, two replicas each: versions, replicas that fell behind, recovery tasks, two at once, suspended recovery,
 * replicas that are made anew elsewhere after a minute.
 * <li>Streaming: the Raft groups in {@code cluster.cfg} and their elections, subscriptions, which end with their process, and startup scripts. No messages.
 * <li>Harm, which fails a test: five failed logins lock the account, and {@code forceCorrectVersionByReplica} discards what only other replicas have.
 * <li>Functions by version, and {@code datanodeRestartInterval}. Guesses, chosen to be strict: a function is missing until it is documented, an
 * agent accepts no login, and a node that is starting already reports its version. A lenient guess: a report or a restart ends a stuck recovery.
 * </ul>
 *
 * <h2>What isn't</h2>
 * <ul>
 * <li>Any script but those of module {@code dolphindb} and of the writer: it is refused as unknown. Views of followers that lag behind.
 * <li>Metadata: the files that are saved and put back are there, and nobody reads them. Plug-ins, compute nodes, several agents a host,
 * license checks at a start.
 * <li>Nothing of it was held against a real server: none is to be had without a license.
 * </ul>
 */
package dev.upg.clusters.dolphindb;
