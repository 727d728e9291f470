/** Time as the run sees it: only here may anything sleep or ask what time it is. */
package dev.upg.run.clock;
