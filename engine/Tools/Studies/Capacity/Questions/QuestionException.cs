namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>A change cannot be made to a scenario as it is meant.</summary>
/// <param name="message">The reason, and the nearest change that can be made, as a clause.</param>
internal sealed class QuestionException(string message) : Exception(message);
