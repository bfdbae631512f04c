using Aurigraph.Live.Load;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Load;

public class SubmissionPlacesTests
{
    [Fact]
    public void Scattered_final_places_are_acknowledged_once_and_in_as_few_ranges_as_possible()
    {
        Acknowledgements acknowledged = new();
        Submission submission = new(NodeId.Business(1), 1, 100, new long[6]) { FinalPlaces = [false, true, true, false, false, true] };

        submission.PassFinalPlaces(acknowledged);
        submission.PassFinalPlaces(acknowledged);

        Assert.Equal([(101UL, 2), (105UL, 1)], acknowledged.Ranges);
    }
}
