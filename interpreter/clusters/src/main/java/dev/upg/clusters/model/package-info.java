/** What the models of all databases share: their time and their server processes. No threads, files or clocks. */
package dev.upg.clusters.model;
