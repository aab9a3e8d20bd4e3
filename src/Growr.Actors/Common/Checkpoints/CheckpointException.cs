namespace Growr.Actors.Common.Checkpoints;

/// <summary>A checkpoint cannot be read or stored. Nothing is lost: its owner begins again.</summary>
public sealed class CheckpointException(string message, Exception? cause = null) : Exception(message, cause);
