namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>A question cannot be asked of a scenario as it is meant.</summary>
/// <param name="message">The reason, and the nearest change that can be made, as a clause.</param>
/// <param name="cause">The error behind the reason; null if there is none.</param>
public sealed class QuestionException(string message, Exception? cause = null) : Exception(message, cause);
