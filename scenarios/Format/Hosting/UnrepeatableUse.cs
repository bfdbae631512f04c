using System.Reflection;
using Aurigraph.Applications;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>A place where an application uses something that can differ between nodes, or between runs with the same seed.</summary>
/// <param name="Text">The method, the member and the remedy, without a final full stop.</param>
/// <param name="IsCertain">False if the code may never run for a transaction, or may be harmless.</param>
internal sealed record UnrepeatableUse(string Text, bool IsCertain)
{
    private static readonly string[] Inexact = ["Log", "Exp", "Pow", "Sin", "Cos", "Tan", "Asin", "Acos", "Atan", "Cbrt", "Reciprocal"];

    /// <summary>Judges the use of a member; null if it is harmless.</summary>
    /// <param name="member">A method or field.</param>
    /// <param name="user">The method that uses it.</param>
    /// <param name="entry">The method of the application from which that method is reached.</param>
    /// <param name="isDirect">Whether only direct calls within the application's assembly lead there.</param>
    public static UnrepeatableUse? Of(MemberInfo member, MethodBase user, MethodBase entry, bool isDirect)
    {
        string? certain = Harm(member);
        if ((certain ?? PossibleHarm(member)) is not { } harm)
            return null;
        string path = NameOf(user) == NameOf(entry) ? "" : $", which {NameOf(entry)} {(isDirect ? "reaches" : "may reach")},";
        return new UnrepeatableUse($"{NameOf(user)}{path} uses {NameOf(member)}, {harm}", isDirect && certain is not null);
    }

    private static string? Harm(MemberInfo member)
    {
        const string Chance = "whose random numbers differ between nodes and runs; draw them with TransactionDraft.NextNumber in Generate";
        return (member.DeclaringType?.FullName, member.Name) switch
        {
            ("System.DateTime" or "System.DateTimeOffset", "get_Now" or "get_UtcNow" or "get_Today")
                or ("System.Environment", "get_TickCount" or "get_TickCount64")
                or ("System.Diagnostics.Stopwatch" or "System.TimeProvider", _) =>
                "a clock that differs between nodes and runs; take the time from the transaction's data or from an account",
            ("System.Random", "get_Shared") or ("System.Guid", "NewGuid" or "CreateVersion7")
                or ("System.Security.Cryptography.RandomNumberGenerator", _) => Chance,
            ("System.Random", _) when member is ConstructorInfo constructor && constructor.GetParameters().Length == 0 => Chance,
            // Even with a seed, the numbers of a shared generator depend on the order of the threads.
            _ when member is FieldInfo field && field.FieldType == typeof(Random)
                && (field.IsStatic || field.DeclaringType!.IsAssignableTo(typeof(IApplication))) => Chance,
            ("System.HashCode", _) or ("System.String", "GetHashCode") =>
                "whose result differs in each process; use a fixed hash such as SHA-256",
            ("System.Environment", "GetEnvironmentVariable" or "get_MachineName" or "get_ProcessId" or "get_ProcessorCount")
                or ("System.IO.File" or "System.IO.FileStream" or "System.IO.FileInfo" or "System.IO.Directory", _)
                or ("System.Net.Http.HttpClient" or "System.Net.Sockets.Socket" or "System.Diagnostics.Process", _) =>
                "which depends on the machine; put what the transaction needs into its data",
            _ => null,
        };
    }

    private static string? PossibleHarm(MemberInfo member) => (member.DeclaringType?.FullName, member.Name) switch
    {
        ("System.Object", "GetHashCode") => "whose result differs in each process for strings and most classes; use a fixed hash",
        ("System.Math" or "System.MathF" or "System.Double" or "System.Single", var name)
            when Inexact.Any(start => name.StartsWith(start, StringComparison.Ordinal)) =>
            "whose last digits can differ between platforms; calculate with integers or decimals",
        ("System.Threading.Thread" or "System.Threading.ThreadPool" or "System.Threading.Tasks.Parallel", _)
            or ("System.Threading.Tasks.Task", "Run" or "Delay") or ("System.Linq.ParallelEnumerable", "AsParallel") =>
            "but waiting and other threads are neither timed nor repeatable; do all work on the calling thread",
        _ when HasChangedWithRuntime(member) => "whose results for some inputs differ between versions of .NET; calculate with integers, "
            + "and put raw bytes into the data of calls",
        _ => null,
    };

    /// <summary>What a pure function can meet in Microsoft's list of breaking changes in .NET 11. Nodes on different runtimes execute the
    /// same entries during an upgrade, and a node executes old entries again after one.</summary>
    private static bool HasChangedWithRuntime(MemberInfo member)
    {
        Type[] types = member is MethodBase method
            ? [.. method.GetParameters().Select(parameter => parameter.ParameterType), (method as MethodInfo)?.ReturnType ?? typeof(void)]
            : [];
        bool hasFloat = types.Any(type => type == typeof(double) || type == typeof(float) || type == typeof(Half));
        return (member.DeclaringType?.FullName, member.Name) switch
        {
            ("System.Convert", var name) => name.Contains("FromBase64", StringComparison.Ordinal)
                || (hasFloat && types.Contains(typeof(decimal))),
            ("System.Decimal", _) or ("System.Numerics.BigInteger", "op_Explicit") => hasFloat,
            ("System.Math" or "System.MathF" or "System.Double" or "System.Single", "Round") => hasFloat && types.Contains(typeof(int)),
            ("System.Numerics.Complex" or "System.IO.Compression.DeflateStream" or "System.IO.Compression.GZipStream", _) => true,
            _ => false,
        };
    }

    /// <summary>The name in the source. The compiler names lambdas and iterators like <c>&lt;Execute&gt;b__0</c>.</summary>
    private static string NameOf(MemberInfo member)
    {
        (Type? type, string name) = (member.DeclaringType, member.Name);
        for (; type is { Name: ['<', ..], DeclaringType: not null }; type = type.DeclaringType)
            name = name.StartsWith('<') || type.Name.StartsWith("<>", StringComparison.Ordinal) ? name : type.Name;
        name = name.TrimStart('<').Split('>')[0].Split('.')[^1];
        string? owner = type?.Name.Split('`')[0];
        return name is "ctor" or "cctor" ? $"{owner}'s constructor" : name is "op_Explicit" ? $"a conversion of {owner}"
            : $"{owner}.{(name.StartsWith("get_", StringComparison.Ordinal) ? name["get_".Length..] : name)}";
    }
}
