namespace Aurigraph.Node;

/// <summary>A message with which an actor continues after a port has completed something or a time has passed. It runs on the actor that
/// asked for it.</summary>
/// <param name="Run">What the actor does next.</param>
internal sealed record Continuation(Action Run);
