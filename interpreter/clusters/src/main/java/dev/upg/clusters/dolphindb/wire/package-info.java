/**
 * DolphinDB's client protocol, as far as the vendor's Java API uses it: frames, login, objects. Entry:
 * {@link dev.upg.clusters.dolphindb.wire.Session}.
 */
package dev.upg.clusters.dolphindb.wire;
