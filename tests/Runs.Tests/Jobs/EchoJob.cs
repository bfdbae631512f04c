using Aurigraph.Runs.Jobs;

namespace Aurigraph.Runs.Tests.Jobs;

/// <summary>Returns its text, or fails if the text is empty.</summary>
internal sealed record EchoJob(string Text) : IJob<string>
{
    public string Run(CancellationToken cancellation) => Text.Length > 0 ? Text : throw new InvalidOperationException("nothing to echo");
}
