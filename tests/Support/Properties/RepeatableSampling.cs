using CsCheck;

// The compiler looks for extension methods in the namespaces around a test before it looks in imported ones. So in this namespace, these
// methods take the place of CsCheck's in every test.
namespace Aurigraph;

/// <summary>CsCheck's <c>Sample</c>, on <see cref="RandomCases"/>. Each overload for an action has a twin for a predicate: without it, the
/// compiler would take a predicate for an action and drop its result.</summary>
internal static class RepeatableSampling
{
    public static void Sample<T>(
        this Gen<T> gen, Action<T> assert, long? iter = null, int? threads = null, Func<T, string>? print = null) =>
        RandomCases.Selected(iter, threads).Run(gen, assert, print);

    public static void Sample<T>(
        this Gen<T> gen, Func<T, bool> predicate, long? iter = null, int? threads = null, Func<T, string>? print = null) =>
        gen.Sample(input => Assert.True(predicate(input), "The property is false."), iter, threads, print);

    public static void Sample<T1, T2>(
        this Gen<(T1, T2)> gen, Action<T1, T2> assert, long? iter = null, int? threads = null) =>
        gen.Sample(t => assert(t.Item1, t.Item2), iter, threads);

    public static void Sample<T1, T2>(
        this Gen<(T1, T2)> gen, Func<T1, T2, bool> predicate, long? iter = null, int? threads = null) =>
        gen.Sample(t => predicate(t.Item1, t.Item2), iter, threads);

    public static void Sample<T1, T2, T3>(
        this Gen<(T1, T2, T3)> gen, Action<T1, T2, T3> assert, long? iter = null, int? threads = null) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3), iter, threads);

    public static void Sample<T1, T2, T3>(
        this Gen<(T1, T2, T3)> gen, Func<T1, T2, T3, bool> predicate, long? iter = null, int? threads = null) =>
        gen.Sample(t => predicate(t.Item1, t.Item2, t.Item3), iter, threads);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen, Action<T1, T2, T3, T4> assert, long? iter = null, int? threads = null) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4), iter, threads);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen, Func<T1, T2, T3, T4, bool> predicate, long? iter = null, int? threads = null) =>
        gen.Sample(t => predicate(t.Item1, t.Item2, t.Item3, t.Item4), iter, threads);

    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen, Action<T1, T2, T3, T4, T5> assert, long? iter = null, int? threads = null) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5), iter, threads);

    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen, Func<T1, T2, T3, T4, T5, bool> predicate, long? iter = null, int? threads = null) =>
        gen.Sample(t => predicate(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5), iter, threads);

    public static void Sample<T1, T2, T3, T4, T5, T6>(
        this Gen<(T1, T2, T3, T4, T5, T6)> gen, Action<T1, T2, T3, T4, T5, T6> assert, long? iter = null, int? threads = null) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5, t.Item6), iter, threads);

    public static void Sample<T1, T2, T3, T4, T5, T6>(
        this Gen<(T1, T2, T3, T4, T5, T6)> gen, Func<T1, T2, T3, T4, T5, T6, bool> predicate, long? iter = null, int? threads = null) =>
        gen.Sample(t => predicate(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5, t.Item6), iter, threads);

    public static Task SampleAsync<T1, T2>(this Gen<(T1, T2)> gen, Func<T1, T2, Task> assert, long? iter = null) =>
        Task.Run(() => gen.Sample(t => Finish(assert(t.Item1, t.Item2)), iter));

    public static Task SampleAsync<T1, T2, T3>(this Gen<(T1, T2, T3)> gen, Func<T1, T2, T3, Task> assert, long? iter = null) =>
        Task.Run(() => gen.Sample(t => Finish(assert(t.Item1, t.Item2, t.Item3)), iter));

    private static void Finish(Task assertion)
    {
        assertion.GetAwaiter().GetResult();
        Assert.False(assertion is Task<bool> { Result: false }, "The property is false.");
    }
}
