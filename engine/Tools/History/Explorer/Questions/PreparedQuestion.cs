using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.History.Explorer.Questions;

/// <summary>A valid question that can be simulated.</summary>
/// <param name="Inquiry">The question with its scenario.</param>
/// <param name="Cache">The folder in which <c>capacity</c> keeps the simulations of that scenario.</param>
/// <param name="Command">The command that gives the same answer.</param>
internal sealed record PreparedQuestion(Inquiry Inquiry, string Cache, string Command);
