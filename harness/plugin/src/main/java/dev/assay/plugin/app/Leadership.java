package dev.assay.plugin.app;

/** Call these when the code begins and ceases to act as the leader. Any thread may call them. */
public interface Leadership {
  void gained();

  void lost();
}
