using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using CsCheck;

namespace Aurigraph.Tests.Support;

/// <summary>Runs in each project that uses CsCheck.</summary>
public sealed class RepeatableSamplingTests
{
    private static readonly string[] DrawNothing = ["Print", "get_Iter", "get_Seed", "get_Threads"];

    [Fact]
    public void No_test_lets_CsCheck_choose_its_cases()
    {
        using var assembly = new PEReader(File.OpenRead(typeof(RepeatableSamplingTests).Assembly.Location));
        MetadataReader metadata = assembly.GetMetadataReader();
        EntityHandle runner = metadata.TypeReferences.Single(type => NameOf(metadata, type) == typeof(Check).FullName);

        string[] drawing = [.. metadata.MemberReferences.Select(metadata.GetMemberReference).Where(member => member.Parent == runner)
            .Select(member => metadata.GetString(member.Name)).Except(DrawNothing)];

        Assert.True(drawing.Length == 0, $"A test calls CsCheck's {string.Join(", ", drawing)}, so its cases differ from run to run. " +
            $"Use an overload of {nameof(RepeatableSampling)}, or add one.");
    }

    private static string NameOf(MetadataReader metadata, TypeReferenceHandle handle)
    {
        TypeReference type = metadata.GetTypeReference(handle);
        return $"{metadata.GetString(type.Namespace)}.{metadata.GetString(type.Name)}";
    }
}
