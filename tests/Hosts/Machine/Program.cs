using Aurigraph.Live.Tests.Crypto.Edwards;
using Aurigraph.Storage.Tests.Crashes;

namespace Aurigraph.Machine.Tests;

/// <summary>The process that tests start, to kill it or to give it another processor.</summary>
internal static class Program
{
    public static int Main(string[] arguments)
    {
        switch (arguments)
        {
            case ["write", var folder]:
                CrashWriter.Run(folder);
                return 0;
            case [Ed25519VerifierTests.Command]:
                Ed25519VerifierTests.JudgeEdgeCases();
                return 0;
            default:
                Console.Error.WriteLine("This is a test assembly. Run it with 'dotnet test'.");
                return 2;
        }
    }
}
