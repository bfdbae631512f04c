using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Files;

public sealed class SimulatedFilesTests : FileSystemContract
{
    protected override StorePath Folder { get; } =
        new SimulatedProcess(new Kernel(), new MemoryDisk(), times: null!, new SeededGenerator(1), () => Duration.Zero).At("/");
}
