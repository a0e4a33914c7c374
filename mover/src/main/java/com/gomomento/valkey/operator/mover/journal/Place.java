package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Says up to where a cluster has replayed some slots.
 *
 * @param database the one that the stream had selected there
 */
public record Place(Mark mark, int database) {

    /** Returns one place for each position. */
    public static List<Place> merged(List<Place> places) {
        Map<List<Object>, Place> byPosition = new LinkedHashMap<>();
        for (Place place : places) {
            byPosition.merge(
                    List.of(place.mark.track(), place.mark.position()),
                    place,
                    (first, second) -> first.of(first.mark.slots().plus(second.mark.slots())));
        }
        return List.copyOf(byPosition.values());
    }

    /** Returns the same place for other slots. */
    public Place of(SlotSet slots) {
        return new Place(mark.of(slots), database);
    }
}
