/**
 * One run per cluster: a file with a lease on its nodes, since two operators may sit on two machines. Entry:
 * {@link dev.upg.run.lock.ClusterLock}.
 *
 * <p>The file is {@code /var/tmp/upg-lock/machine}, or below {@code /tmp} where that can't be written: the same for whoever reaches
 * the node, whatever he calls it and whoever he is there. Only one of two operators makes it ({@code ln}), and it is renewed while the run works.
 *
 * <p>A run takes the file on each of its {@link dev.upg.run.lock.LockTargets} that responds, so two runs exclude each other if both reach one common
 * node, in whatever order and by whatever names. It also needs more than half of its keepers, so two runs with the same keepers always have such a
 * node. Up to 0.3.0, a run took only its keepers at the start.
 *
 * <p>Any other node is locked before its first change. Beside the file lies the name of the run that changed the node last.
 *
 * <p>A lease that isn't renewed for {@link dev.upg.run.lock.ClusterLock#LEASE} of the node's clock belongs to a run that died.
 * Nobody takes a lock away by himself: a person names the run that it is taken from. The process that goes on with a run
 * has that run's lock. A run whose lock was taken sees it before each change that is made later than
 * {@link dev.upg.run.lock.ClusterLock#NOTICE} after that, and who took it waits so long.
 *
 * <p>A run that can't release the lock of a node, because that is down, leaves {@code machine.released.RUN} on the others. Whoever meets that lock later
 * finds this file and replaces the lock without asking.
 *
 * <p>A run that has a way back and no store keeps a {@link dev.upg.run.lock.JournalCopy} on its keepers. Whoever rolls it back from that leaves
 * {@code machine.taken.RUN} there, so that the run doesn't go on afterwards.
 *
 * <p>A run in a shared store writes its name as {@code NAME@FENCE}. A process replaces a lock of its own run only if that has a lower number.
 */
package dev.upg.run.lock;
