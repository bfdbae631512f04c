namespace Aurigraph.Tests.Support;

/// <summary>Tests compare generated files with what the program gives now. On request, they write those files instead.</summary>
internal static class Approval
{
    /// <summary>Whether <c>AURIGRAPH_APPROVE=1</c> asks them to write.</summary>
    public static bool IsRequested { get; } = Environment.GetEnvironmentVariable("AURIGRAPH_APPROVE") == "1";
}
