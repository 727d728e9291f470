/**
 * The part of DolphinDB's script language that an upgrade and a writer use: calls of the functions in
 * {@link dev.upg.clusters.dolphindb.script.Functions}, partial applications, literals, and the queries in
 * {@link dev.upg.clusters.dolphindb.script.Queries}. Anything else is refused as a real server does.
 */
package dev.upg.clusters.dolphindb.script;
