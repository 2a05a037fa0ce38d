use super::*;

fn fridge() -> Alarms {
    Alarms::new(&[SensorConfig {
        name: "fridge".into(),
        decimals: 3,
        unit: Some("°C".into()),
        above: Some(8),
        below: Some(0),
        for_s: 60,
        stops_sales: true,
        ..SensorConfig::default()
    }])
}

#[test]
fn a_fridge_is_an_alarm_after_its_time_and_does_not_flutter() {
    let mut alarms = fridge();
    let values = [
        (0, 4_000, Some(false)),
        (1, 4_999, None),
        (2, 9_000, Some(false)),
        (30, 8_000, Some(false)),
        (31, 8_100, None),
        (90, 8_200, None),
    ];
    for (second, value, expected) in values {
        assert_eq!(
            alarms
                .feed(second * 1000, "fridge", value)
                .map(|it| it.alarm),
            expected,
            "{second}"
        );
    }
    assert_eq!(alarms.interlock(), Ok(()));
    assert!(alarms.tick(91_000)[0].alarm);
    assert_eq!(alarms.tick(92_000), []);
    assert_eq!(alarms.feed(93_000, "fridge", 7_600), None);
    assert_eq!(alarms.interlock(), Err("fridge is 8.2 °C".into()));
    assert!(!alarms.feed(94_000, "fridge", 7_500).unwrap().alarm);
    alarms.feed(95_000, "fridge", -400);
    assert_eq!(alarms.tick(155_000)[0].words, "fridge is -0.4 °C");
}

#[test]
fn a_sensor_that_cannot_be_read_stops_sales_until_it_can() {
    let mut alarms = fridge();
    assert!(alarms.says("fridge", true, "gone".into()).is_some());
    assert!(alarms.says("fridge", true, "gone".into()).is_none());
    assert!(alarms.interlock().is_err());
    alarms.feed(0, "fridge", 1);
    assert!(alarms.interlock().is_ok());
}

#[test]
fn without_settings_tilt_is_an_alarm_that_stops_nothing_and_each_coin_is_reported() {
    let mut alarms = Alarms::new(&[]);
    assert!(alarms.feed(0, "tilt", 1).unwrap().alarm && alarms.interlock().is_ok());
    assert!((0..2).all(|at| alarms.feed(at, "coin", 1).is_some_and(|it| !it.alarm)));
}

#[test]
fn a_report_says_how_many_decimal_places_its_value_has() {
    let report = fridge().feed(0, "fridge", 4_500).unwrap();
    assert_eq!((report.value, report.decimals), (4_500, Some(3)));
}
